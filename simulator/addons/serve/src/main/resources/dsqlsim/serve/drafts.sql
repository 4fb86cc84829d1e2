-- A transaction with DDL runs in a PostgreSQL transaction that is always rolled back, and is replayed when it commits.
-- Its writes are journaled as rows, because running their statements again could give other values.

-- A cast to text could run a client's function, so format() prints the rows.
create or replace function dsqlsim.journal_row() returns trigger language plpgsql security definer set search_path = pg_catalog, pg_temp
set datestyle = iso set intervalstyle = postgres set timezone = utc set extra_float_digits = 3 set bytea_output = hex as $$
begin
  if tg_op <> 'INSERT' then insert into information_schema.dsqlsim_journal values (tg_relid, format('%s', old), -1); end if;
  if tg_op <> 'DELETE' then insert into information_schema.dsqlsim_journal values (tg_relid, format('%s', new), 1); end if;
  return null;
end $$;

-- Replaces the engine's triggers by the journal's, and gives the foreign keys back to PostgreSQL.
create or replace function dsqlsim.journal_tables() returns void language plpgsql as $$
declare
  tab regclass;
  old_trigger name;
begin
  for tab in
    select id from dsqlsim.client_tables() id where not exists (select from pg_trigger where tgrelid = id and tgname = 'dsqlsim_journal')
  loop
    for old_trigger in select tgname from pg_trigger where tgrelid = tab and tgname like 'dsqlsim\_%' loop
      execute format('drop trigger %I on %s', old_trigger, tab);
    end loop;
    execute format('create trigger dsqlsim_journal after insert or update or delete on %s for each row
      execute function dsqlsim.journal_row()', tab);
    perform dsqlsim.adapt(tab);
    update pg_trigger set tgqual = null, tgisinternal = true
      where tgrelid = tab and (tgname = 'dsqlsim_journal' or tgisinternal and tgconstrrelid <> 0);
    update pg_class set relhastriggers = true where oid = tab;
  end loop;
end $$;

-- Prepares a draft for a statement that may run DDL, write rows, or both.
create or replace function dsqlsim.prepare_draft(defines boolean, writes boolean) returns void language plpgsql security definer
set search_path = pg_catalog, pg_temp as $$
begin
  perform dsqlsim.require_statement('select dsqlsim.prepare_draft(');
  insert into information_schema.dsqlsim_ddl_permit select where not exists (select from information_schema.dsqlsim_ddl_permit);
  if writes then
    perform dsqlsim.journal_tables();
  end if;
  if not defines then
    delete from information_schema.dsqlsim_ddl_permit;
  end if;
end $$;

revoke execute on function dsqlsim.journal_row, dsqlsim.journal_tables from public;

-- Empties the journal. It returns the written tables, the tables that were read with a row lock, and the sequences whose
-- files are newer than the draft. The last column repeats the effect, if there is one.
create or replace function dsqlsim.drain_journal(old_sequence_files oid[])
returns table (tab oid, written bigint, bytes bigint, replay text) language sql security definer set search_path = pg_catalog, pg_temp as $$
  select dsqlsim.require_statement('select * from dsqlsim.drain_journal(');
  with taken as (delete from information_schema.dsqlsim_journal returning *),
  net as (select tab, image, sum(sign) as n from taken group by tab, image)
  select c.oid, greatest(1, count(*) filter (where n < 0), count(*) filter (where n > 0)),
    coalesce(sum(octet_length(image)) filter (where n > 0), 0),
    format('select dsqlsim.replay(%L, %L, %L)', c.oid::regclass,
      array_agg(image order by image) filter (where n < 0), array_agg(image order by image) filter (where n > 0))
  from net join pg_class c on c.oid = tab left join generate_series(1, abs(n)) on true group by c.oid
  union all select relation, 0, 0, null from pg_locks where pid = pg_backend_pid() and mode = 'RowShareLock'
  union all select oid, 0, 0, format('select pg_catalog.setval(%L, %s)', oid::regclass, pg_sequence_last_value(oid))
  from pg_class where oid >= 16384 and relfilenode <> all (old_sequence_files)
    and case when relkind = 'S' then pg_sequence_last_value(oid) is not null end
$$;

-- Turns all triggers off or on until the end of the PostgreSQL transaction.
create or replace function dsqlsim.mute_triggers(muted boolean) returns text language sql security definer
  begin atomic
    select dsqlsim.require_statement('select dsqlsim.replay(', 'select dsqlsim.settle(');
    select dsqlsim_set('session_replication_role', case when muted then 'replica' else 'origin' end, true);
  end;

create or replace function dsqlsim.replay(tab regclass, removed text[], added text[]) returns void language plpgsql
set datestyle = iso set intervalstyle = postgres set timezone = utc set extra_float_digits = 3 set bytea_output = hex as $$
declare
  target text = dsqlsim.qualified(tab);
  same_key text = (
    select string_agg(format('t.%I = o.%1$I', attname), ' and ') from pg_constraint
      join pg_attribute on attrelid = conrelid and attnum = any (conkey) where conrelid = tab and contype = 'p');
  image text;
  deleted bigint;
  insertion text = dsqlsim.insert_sql(tab, true);
begin
  perform dsqlsim.mute_triggers(true), dsqlsim.relax(array[tab], current_user);
  foreach image in array coalesce(removed, '{}') loop
    execute format(case when same_key is null
      then 'delete from only %s where ctid = (select ctid from only %1$s t where row(t.*)::text = $1 limit 1)'
      else 'delete from only %s t using unnest(array[$1::%1$s]) o where %2$s' end, target, same_key) using image;
    get diagnostics deleted = row_count;
    if deleted = 0 then
      raise feature_not_supported using hint = 'This is a limit of dsqlsim, not of DSQL.',
        message = 'dsqlsim cannot simulate a write to rows that DDL filled with random values in the same transaction';
    end if;
  end loop;
  execute insertion using added;
  perform dsqlsim.tighten(), dsqlsim.mute_triggers(false);
end $$;

-- DDL is replayed from its text, which can give other results. The functions below make the replay equal the draft, or fail.

create or replace function dsqlsim.unrepeatable(what text) returns void language plpgsql as $$
begin
  raise feature_not_supported using hint = 'This is a limit of dsqlsim, not of DSQL.',
    message = format('dsqlsim cannot commit DDL that gives other %s when it runs again', what);
end $$;

-- Lists the tables into which DDL has put values since the tables had some files.
create or replace function dsqlsim.filled(old_files oid[]) returns table (qualified text, name name) language plpgsql security definer
set search_path = pg_catalog, pg_temp as $$
begin
  return query select dsqlsim.qualified(c.oid), relname from pg_class c
    where oid in (select dsqlsim.client_tables() intersect select relation from pg_locks where pid = pg_backend_pid())
      and pg_relation_size(oid) > 0
      and (relfilenode <> all (old_files) or exists (
        select from pg_attribute a join pg_attrdef on adrelid = attrelid and adnum = attnum
        where attrelid = c.oid and atthasmissing and age(a.xmin) <= 0 and adbin::text ~ 'FUNC' and pg_get_expr(adbin, adrelid) <> 'now()'))
    order by oid;
end $$;

create or replace function dsqlsim.alters_sequence() returns boolean language sql
  return exists (select from pg_locks join pg_sequence on seqrelid = relation where pid = pg_backend_pid() and mode = 'ShareRowExclusiveLock');

-- Returns a digest of a table's rows, and the rows themselves if they are wanted and take at most 16 MiB.
create or replace function dsqlsim.contents(tab regclass, wanted boolean, out digest text, out images text[]) language plpgsql security definer
set search_path = pg_catalog, pg_temp
set datestyle = iso set intervalstyle = postgres set timezone = utc set extra_float_digits = 3 set bytea_output = hex as $$
declare
  source text = format('(select textin(record_out(t.*)) as image from only %s t) r', tab);
  bytes bigint;
begin
  perform dsqlsim.require_statement('select * from dsqlsim.settlement(', 'select dsqlsim.settle(');
  execute 'select concat(count(*), sum(hashtextextended(image, 0))), coalesce(sum(octet_length(image)), 0) from ' || source into digest, bytes;
  if wanted and bytes <= 16 << 20 then
    execute format('select array(select image from %s)', source) into images;
  end if;
end $$;

-- Returns the statements that give some tables the rows that they have now.
create or replace function dsqlsim.settlement(tables text[]) returns table (tab oid, statement text) language sql
  begin atomic
    select id, format('select dsqlsim.settle(%L, %L, %L)', dsqlsim.qualified(id), digest, images)
    from (select distinct to_regclass(name)::oid as id from unnest(tables) name where to_regclass(name) is not null) t,
      dsqlsim.contents(id, true)
    order by id;
  end;

create or replace function dsqlsim.settle(tab regclass, digest text, images text[]) returns void language plpgsql
set datestyle = iso set intervalstyle = postgres as $$
declare
  insertion text = dsqlsim.insert_sql(tab, true);
begin
  if (dsqlsim.contents(tab, false)).digest = digest then
    return;
  elsif images is null then
    perform dsqlsim.unrepeatable('rows in a large table');
  end if;
  perform dsqlsim.mute_triggers(true), dsqlsim.relax(array[tab], current_user);
  execute 'delete from only ' || dsqlsim.qualified(tab);
  execute insertion using images;
  perform dsqlsim.tighten(), dsqlsim.mute_triggers(false);
end $$;

-- Returns a digest of the client's schema. It leaves out OIDs, which differ in each replay.
create or replace function dsqlsim.schema_digest() returns text language plpgsql stable
set search_path = pg_catalog set datestyle = iso set intervalstyle = postgres set timezone = utc as $$
begin
  return (
    with own as (select * from pg_class where oid >= 16384
      and relnamespace not in ('pg_toast'::regnamespace, 'dsqlsim'::regnamespace, 'information_schema'::regnamespace))
    select md5(string_agg(line, ',' order by line)) from (
      select concat(oid::regclass, relkind, relowner::regrole, relacl, obj_description(oid, 'pg_class'),
        case when relkind = 'i' then pg_get_indexdef(oid) when relkind = 'v' then pg_get_viewdef(oid) end) from own
      union all select concat(own.oid::regclass, attname, format_type(atttypid, atttypmod), attnotnull, pg_get_expr(adbin, adrelid))
        from own join pg_attribute on attrelid = own.oid left join pg_attrdef on adrelid = attrelid and adnum = attnum
        where attnum > 0 and not attisdropped
      union all select concat(conrelid::regclass, conname, pg_get_constraintdef(oid)) from pg_constraint where oid >= 16384
      union all select concat(seqrelid::regclass, (seqstart, seqincrement, seqmin, seqmax, seqcycle)) from pg_sequence
      union all select concat(oid::regprocedure, prosrc) from dsqlsim.client_routines()
      union all select concat(tgrelid::regclass, tgname) from pg_trigger where not tgisinternal
      union all select oid::regtype::text from pg_type where oid >= 16384 and typtype in ('d', 'e', 'r')
      union all select concat(enumtypid::regtype, enumlabel) from pg_enum
      union all select nspname from pg_namespace where nspname !~ '^pg_') lines (line));
end $$;

create or replace function dsqlsim.require_schema(digest text) returns void language sql
  return case when dsqlsim.schema_digest() <> digest then dsqlsim.unrepeatable('objects') end;

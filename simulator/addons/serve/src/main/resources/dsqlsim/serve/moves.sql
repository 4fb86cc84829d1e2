-- Supports the class RowMover, which deletes and inserts rows so that the tables show a transaction's view.
-- A move runs the client's index expressions, so it must not run as a superuser.

-- Turns all triggers off, including those of foreign keys, until the session is reset.
create or replace function dsqlsim.start_moving() returns void language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
  perform dsqlsim.require_statement('select dsqlsim.start_moving(');
  perform dsqlsim_set('session_replication_role', 'replica', false);
end $$;

create or replace function dsqlsim.require_moved(exact boolean) returns void language plpgsql as $$
begin
  if exact is not true then
    raise data_corrupted using message = 'the table does not hold the expected rows';
  end if;
end $$;

-- Returns a statement that inserts the rows whose text is in $1. Only dsqlsim.relax lets it write generated columns.
create or replace function dsqlsim.insert_sql(tab oid, relaxed boolean) returns text language plpgsql stable as $$
begin
  return (
    select format('insert into %s as t %s overriding system value select %s from unnest($1::text[]::%1$s[]) r',
      dsqlsim.qualified(tab), '(' || string_agg(quote_ident(attname), ', ' order by attnum) || ')',
      string_agg(format('r.%I', attname), ', ' order by attnum))
    from pg_attribute where attrelid = tab and attnum > 0 and not attisdropped and (attgenerated = '' or relaxed and attgenerated = 's'));
end $$;

-- Returns the statements of a move. The first deletes the rows at the places $1. The second inserts the rows $1, compares them
-- with their text, and returns their places. A constraint that calls a volatile function may have effects, so it must not run.
create or replace function dsqlsim.move_sql(tab oid, relaxed boolean, out removal text, out restoration text, out has_effects boolean)
language plpgsql stable as $$
begin
  removal = format('with gone as (delete from only %s where ctid = any ($1::tid[]) returning 1)
    select dsqlsim.require_moved(count(*) = cardinality($1::tid[])) from gone', dsqlsim.qualified(tab));
  restoration = format('with put (place, image) as (%s returning t.ctid, textin(record_out(t.*)))
    select array_agg(place), dsqlsim.require_moved(array_agg(image) = $1::text[]) from put', dsqlsim.insert_sql(tab, relaxed));
  has_effects = exists (
    select from pg_constraint k join pg_depend on classid = 'pg_constraint'::regclass and objid = k.oid
      join pg_proc p on refclassid = 'pg_proc'::regclass and refobjid = p.oid
    where k.oid >= 16384 and (conrelid = tab or contypid <> 0) and provolatile = 'v');
end $$;

-- An old row may violate a constraint that is NOT VALID or depends on the time, and its owner may have revoked any privilege.
-- dsqlsim.relax lifts these obstacles in the catalog, and dsqlsim.tighten restores them in the same transaction.

create unlogged table if not exists information_schema.dsqlsim_relaxed (kind text, id oid, number int2, acl aclitem[]);

create or replace function dsqlsim.relax(tables oid[], who name) returns void language plpgsql security definer
set search_path = pg_catalog, pg_temp as $$
begin
  perform dsqlsim.require_statement('select dsqlsim.relax(', 'select dsqlsim.replay(', 'select dsqlsim.settle(');
  insert into information_schema.dsqlsim_relaxed
    select 'table', oid, relchecks, relacl from pg_class where oid = any (tables) and oid >= 16384
    union all select 'column', attrelid, attnum, null from pg_attribute where attrelid = any (tables) and attgenerated = 's'
    union all select 'check', oid, null, null from pg_constraint where oid >= 16384 and contypid <> 0 and contype = 'c'
    union all select 'domain', oid, null, null from pg_type where oid >= 16384 and typnotnull
    union all select 'schema', oid, null, nspacl from pg_namespace
      where (oid >= 16384 or nspname = 'public') and nspname !~ '^pg_' and not has_schema_privilege(who, oid, 'usage')
    union all select 'function', oid, null, proacl from pg_proc
      where oid >= 16384 and proacl is not null and pronamespace not in ('dsqlsim'::regnamespace, 'pg_catalog'::regnamespace)
        and not has_function_privilege(who, oid, 'execute');
  perform dsqlsim.switch_relaxed(true);
end $$;

create or replace function dsqlsim.tighten() returns void language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
  perform dsqlsim.switch_relaxed(false);
  delete from information_schema.dsqlsim_relaxed;
end $$;

create or replace function dsqlsim.switch_relaxed(relaxed boolean) returns void language plpgsql as $$
declare
  r information_schema.dsqlsim_relaxed;
begin
  for r in select * from information_schema.dsqlsim_relaxed loop
    case r.kind
      when 'table' then
        update pg_class set relchecks = case when relaxed then 0 else r.number end, relacl = case when relaxed
          then array(select makeaclitem(0, relowner, p, false) from unnest('{SELECT, INSERT, DELETE}'::text[]) p) else r.acl end
          where oid = r.id;
      when 'column' then
        update pg_attribute set attgenerated = case when relaxed then '' else 's' end::"char" where attrelid = r.id and attnum = r.number;
      when 'check' then
        update pg_constraint set contype = case when relaxed then 'x' else 'c' end::"char" where oid = r.id;
      when 'domain' then
        update pg_type set typnotnull = not relaxed where oid = r.id;
      when 'schema' then
        update pg_namespace set nspacl = case when relaxed then array[makeaclitem(0, nspowner, 'USAGE', false)] else r.acl end
          where oid = r.id;
      when 'function' then
        update pg_proc set proacl = case when relaxed then null else r.acl end where oid = r.id;
    end case;
  end loop;
end $$;

revoke execute on function dsqlsim.switch_relaxed from public;

-- Fails a transaction that has used a table whose move failed.
create or replace function dsqlsim.require_unused(tables oid[]) returns void language plpgsql as $$
declare
  used name = (select relname from pg_locks join pg_class c on c.oid = relation where pid = pg_backend_pid() and c.oid = any (tables) limit 1);
begin
  if used is not null then
    raise internal_error using message = format('internal error in dsqlsim: the rows of "%s" could not be restored', used);
  end if;
end $$;

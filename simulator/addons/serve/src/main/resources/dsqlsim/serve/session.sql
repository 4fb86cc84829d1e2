-- Functions that the session uses for DDL, deferred foreign keys, advisory locks and notifications. A superuser runs this.
-- An error with the SQLSTATE assert_failure asks the session to run the statement again. EXCEPTION WHEN OTHERS does not catch it.

-- A routine can run DDL, which the text of a statement does not show. The guard stops it, and the session repeats it as DDL.

-- A draft that may run DDL has a row here. Drafts are always rolled back.
create unlogged table if not exists information_schema.dsqlsim_ddl_permit ();

-- Resetting dsqlsim.ddl yields its value at the start of the session, which a client cannot change.
create or replace function dsqlsim.guard() returns void language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
  if dsqlsim_set('dsqlsim.ddl', null, true) = 'guarded' and not exists (select from information_schema.dsqlsim_ddl_permit) then
    raise assert_failure using message = 'dsqlsim: ddl';
  end if;
end $$;

-- These triggers also report the call stack, from which the class RoutineDdl reads the statement.
create or replace function dsqlsim.guard_ddl() returns event_trigger language plpgsql as $$
declare
  stack text;
begin
  perform dsqlsim.guard();
  get diagnostics stack = pg_context;
  perform dsqlsim.request('ddl', stack, '');
end $$;
create or replace function dsqlsim.guard_truncate() returns trigger language plpgsql as $$
declare
  stack text;
begin
  perform dsqlsim.guard();
  get diagnostics stack = pg_context;
  perform dsqlsim.request('ddl', stack, 'truncate');
  return null;
end $$;

-- Deferrable foreign keys. Each statement is a PostgreSQL transaction, so the session checks the deferred ones.
-- PostgreSQL checks a key that is initially immediate, unless the transaction has deferred such a key.

create or replace function dsqlsim.deferrable_keys() returns setof pg_constraint language sql stable
  begin atomic
    select * from pg_constraint where oid >= 16384 and contype = 'f' and condeferrable and conparentid = 0
      and not exists (select from pg_class c where c.oid in (conrelid, confrelid) and relkind <> 'r');
  end;

-- The conditions of these triggers are copied to the triggers of deferrable keys.
create unlogged table if not exists information_schema.dsqlsim_journal (tab oid, image text, sign int);
do $$
begin
  if not exists (select from pg_trigger where tgrelid = 'information_schema.dsqlsim_journal'::regclass) then
    create trigger never after update on information_schema.dsqlsim_journal for each row when (false)
      execute function dsqlsim.guard_truncate();
    create trigger unless_deferring after update on information_schema.dsqlsim_journal for each row
      when (current_setting('dsqlsim.deferring', true) is distinct from 'y') execute function dsqlsim.guard_truncate();
  end if;
end $$;
update pg_trigger set tgisinternal = true where tgrelid = 'information_schema.dsqlsim_journal'::regclass;

-- Completes a table's triggers after the engine has installed its own.
create or replace function dsqlsim.adapt(tab oid) returns void language plpgsql as $$
begin
  if not exists (select from pg_trigger where tgrelid = tab and tgname = 'dsqlsim_guard') then
    execute format('create trigger dsqlsim_guard before truncate on %s execute function dsqlsim.guard_truncate()', tab::regclass);
  end if;
  update pg_trigger set tgisinternal = true, tgenabled = 'O' where tgrelid = tab and tgname = 'dsqlsim_guard';
  update pg_trigger t set tgqual = (select tgqual from pg_trigger where tgrelid = 'information_schema.dsqlsim_journal'::regclass
      and tgname = case when t.tginitdeferred then 'never' else 'unless_deferring' end and t.tgdeferrable)
    where tgrelid = tab and tgconstrrelid <> 0 and tgisinternal
      and (tgqual is not null or tgdeferrable and tgconstraint in (select oid from dsqlsim.deferrable_keys()));
end $$;

-- Unlike regclass, this also qualifies a table whose name is that of a built-in type.
create or replace function dsqlsim.qualified(tab oid) returns text language sql stable
  return (select format('%s.%I', relnamespace::regnamespace, relname) from pg_class where oid = tab);

-- Checks foreign keys for changed rows, each given by its table and its old and new text. A missing version is empty.
create or replace function dsqlsim.check_keys(keys oid[], tables oid[], befores text[], afters text[]) returns void language plpgsql as $$
declare
  k record;
  olds text[];
  news text[];
  violation text;
begin
  for k in
    select conname, conrelid, confrelid, confmatchtype, c.relnamespace::regnamespace as home, c.relname as child_name,
      p.relname as parent_name, dsqlsim.qualified(conrelid) as child, dsqlsim.qualified(confrelid) as parent, lists.*
    from pg_constraint f join pg_class c on c.oid = conrelid join pg_class p on p.oid = confrelid,
      lateral (
        select string_agg(quote_ident(a.attname), ', ' order by n) as child_columns,
          string_agg(quote_ident(b.attname), ', ' order by n) as parent_columns,
          string_agg(format('c.%I = p.%I', a.attname, b.attname), ' and ') as refers,
          string_agg(format('g.%I = p.%1$I', b.attname), ' and ') as same
        from generate_subscripts(conkey, 1) n
          join pg_attribute a on a.attrelid = conrelid and a.attnum = conkey[n]
          join pg_attribute b on b.attrelid = confrelid and b.attnum = confkey[n]) lists
    where f.oid = any (keys) order by f.oid
  loop
    select array_agg(b) filter (where b <> ''), array_agg(a) filter (where a <> '') into olds, news
      from unnest(tables, befores, afters) r (t, b, a) where t = k.conrelid;
    if news is not null then
      execute format($q$select concat_ws(', ', %s)
        from (select %1$s from unnest($2::%s[]) except all select %1$s from unnest($1::%2$s[])) c
        where %3$s and not exists (select from only %4$s p where %5$s) limit 1$q$,
        k.child_columns, k.child,
        format(case k.confmatchtype when 'f' then 'not row(%s) is null' else 'row(%s) is not null' end, k.child_columns),
        k.parent, k.refers) into violation using olds, news;
      if violation is not null then
        raise foreign_key_violation using schema = k.home, table = k.child_name, constraint = k.conname,
          message = format('insert or update on table "%s" violates foreign key constraint "%s"', k.child_name, k.conname),
          detail = format('Key (%s)=(%s) is not present in table "%s".', k.child_columns, violation, k.parent_name);
      end if;
    end if;
    select array_agg(b) into olds from unnest(tables, befores) r (t, b) where t = k.confrelid and b <> '';
    if olds is not null then
      execute format($q$with gone as materialized (
          select %s from unnest($1::%s[]) g where not exists (select from only %2$s p where %3$s))
        select concat_ws(', ', %1$s) from gone p where exists (select from only %4$s c where %5$s) limit 1$q$,
        k.parent_columns, k.parent, k.same, k.child, k.refers) into violation using olds;
      if violation is not null then
        raise foreign_key_violation using schema = k.home, table = k.child_name, constraint = k.conname,
          message = format('update or delete on table "%s" violates foreign key constraint "%s" on table "%s"',
            k.parent_name, k.conname, k.child_name),
          detail = format('Key (%s)=(%s) is still referenced from table "%s".', k.parent_columns, violation, k.child_name);
      end if;
    end if;
  end loop;
end $$;

revoke execute on function dsqlsim.adapt from public;

-- Advisory locks. No backend may wait, so the session polls. It also releases transaction locks when the client's transaction ends.
do $do$
declare
  f record;
begin
  for f in
    select proname, oidvectortypes(proargtypes) as types, prorettype::regtype as result, proname ~ '_try_' as tries,
      proname ~ '_xact_' as transactional, coalesce(substring(proname from '_shared$'), '') as shared,
      case pronargs when 1 then '$1' else '$1, $2' end as arguments
    from pg_proc where proname ~ '^pg_(try_)?advisory_(xact_)?lock(_shared)?$'
  loop
    call dsqlsim.set_aside(format('%s(%s)', f.proname, f.types)::regprocedure, 'dsqlsim_real_' || f.proname);
    execute format('create or replace function pg_catalog.%s(%s) returns %s language plpgsql strict as %L', f.proname, f.types, f.result,
      format($$begin perform dsqlsim.request('advisory-lock', %L, '');
        if not dsqlsim_real_pg_try_advisory_lock%s(%s) then %s; end if; %s return %s; end$$, f.proname, f.shared, f.arguments,
        case when f.tries then 'return false' else $$raise assert_failure using message = 'dsqlsim: wait'$$ end,
        case when f.transactional then
          format($$perform dsqlsim.request('transaction-lock', concat_ws(',', %s), %L);$$, f.arguments, f.shared) end,
        case when f.tries then 'true' end));
  end loop;
end $do$;

call dsqlsim.set_aside('pg_notify(text, text)', 'dsqlsim_real_notify');
create or replace function pg_catalog.pg_notify(channel text, payload text) returns void language plpgsql
  as $$ begin perform dsqlsim.request('notify', channel, payload); end $$;

-- A session waits in the simulation, not in its backend, so signals go to the session. Ids above 2^22 come from BackendKeyData.

create or replace function dsqlsim.signal(what text, target int) returns boolean language sql
  begin atomic
    select dsqlsim.request(what, target::text, '');
    select target > 1 << 22 or exists (select from pg_stat_activity where pid = target and usename = session_user);
  end;
call dsqlsim.set_aside('pg_cancel_backend(int)', 'dsqlsim_real_cancel_backend');
call dsqlsim.set_aside('pg_terminate_backend(int, bigint)', 'dsqlsim_real_terminate_backend');
create or replace function pg_catalog.pg_cancel_backend(pid int) returns boolean language sql strict return dsqlsim.signal('cancel', pid);
create or replace function pg_catalog.pg_terminate_backend(pid int, timeout bigint default 0) returns boolean language sql strict
  return dsqlsim.signal('terminate', pid);

-- Functions for tests. They take the names of rules, separated by commas, or 'all'. The scope is 'any' or 'session'.

create or replace function dsqlsim.allow(rules text, scope text default 'any') returns text language sql
  begin atomic select dsqlsim.request('allow', rules, scope); select 'ok'; end;
create or replace function dsqlsim.enforce(rules text, scope text default 'any') returns text language sql
  begin atomic select dsqlsim.request('enforce', rules, scope); select 'ok'; end;

-- Recognizes DDL that changes nothing. The class UnchangedDdl runs it between dsqlsim.begin_probe and dsqlsim.is_unchanged.

-- Describes the relations, routines and schemas of some names, with their privileges and comments. "wide" adds the objects in those
-- schemas. "rewritten" tells whether the current transaction has written one of these rows.
create or replace function dsqlsim.definitions(names name[], wide boolean, out digest text, out rewritten boolean) language plpgsql
set plan_cache_mode = force_generic_plan as $$
declare
  schemas oid[] = array(select oid from pg_namespace where nspname = any (names));
  relations oid[] = array(select oid from pg_class where relname = any (names)
    union select oid from pg_class where wide and relnamespace = any (schemas));
  routines oid[] = array(select oid from pg_proc where proname = any (names)
    union select oid from pg_proc where wide and pronamespace = any (schemas));
begin
  select md5(string_agg(line, ',' order by line)), bool_or(age(writer) <= 0) into digest, rewritten from (
    select n::text, xmin from pg_namespace n where oid = any (schemas)
    union all select (oid, relacl, reloptions)::text, xmin from pg_class where oid = any (relations)
    union all select (attrelid, attnum, attacl)::text, xmin from pg_attribute where attrelid = any (relations) and attacl is not null
    union all select r::text, xmin from pg_rewrite r where ev_class = any (relations)
    union all select p::text, xmin from pg_proc p where oid = any (routines)
    union all select d::text, xmin from pg_description d where objoid = any (schemas || relations || routines)) lines (line, writer);
end $$;

create or replace function dsqlsim.begin_probe(names name[], wide boolean) returns void language plpgsql security definer
set search_path = pg_catalog, pg_temp as $$
begin
  perform dsqlsim.require_statement('select dsqlsim.begin_probe(');
  if names is not null then
    perform dsqlsim_set('dsqlsim.digest', (dsqlsim.definitions(names, wide)).digest, true);
  end if;
  insert into information_schema.dsqlsim_ddl_permit default values;
end $$;

-- Returns true if the statement wrote nothing, or if it only wrote the same definitions again. Only writes use up command ids.
create or replace function dsqlsim.is_unchanged(names name[], wide boolean) returns boolean language plpgsql security definer
set search_path = pg_catalog, pg_temp as $$
begin
  perform dsqlsim.require_statement('select dsqlsim.is_unchanged(');
  insert into information_schema.dsqlsim_ddl_permit default values;
  if (select max(cmin::text::int) - min(cmin::text::int) from information_schema.dsqlsim_ddl_permit) = 1 then
    return true;
  elsif names is null then
    return false;
  end if;
  return (select rewritten and digest = current_setting('dsqlsim.digest') from dsqlsim.definitions(names, wide)) is true;
end $$;

revoke execute on function dsqlsim.definitions from public;

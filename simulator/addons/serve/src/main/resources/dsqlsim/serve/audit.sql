-- DSQL's audit settings. They are stored and shown, but nothing is logged. ServerProcess has their defaults.

-- CREATE ROLE refuses the prefix pg_. An external server gets no role, because it would outlive the database.
do $$
begin
  if '{{role}}' = 'admin' and to_regrole('pg_dsql_audit_admin') is null then
    create role dsqlsim_audit_admin;
    grant dsqlsim_audit_admin to admin with admin option;
    update pg_authid set rolname = 'pg_dsql_audit_admin' where rolname = 'dsqlsim_audit_admin';
  end if;
end $$;

-- Changes a setting of a role, or of the cluster if the role is null. A null value resets it, and a null setting resets all.
create or replace procedure dsqlsim.set_audit(role_name text, setting text, value text) language plpgsql security definer
set search_path = pg_catalog, pg_temp as $$
declare
  target text = format('database %I', current_database());
  valid text = case when setting = 'dsql_audit.log'
      then '^(\s*-?(read|write|function|role|ddl|misc|misc_set|all|none)\s*(,|$))+$'
    when setting = 'dsql_audit.log_parameter_max_size' then '^\d{1,10}$'
    when setting ~ '^dsql_audit\.log_(parameter|rows|statement)$' then '^(on|off|true|false|yes|no|1|0)$' end;
begin
  if session_user <> '{{role}}' and pg_has_role(session_user, to_regrole('pg_dsql_audit_admin'), 'member') is not true then
    raise insufficient_privilege using message = 'permission denied to change audit settings';
  elsif valid is null and coalesce(setting, role_name, value) is not null then
    raise undefined_object using message = format('unrecognized configuration parameter "%s"', setting);
  elsif value !~* valid then
    raise invalid_parameter_value using message = format('invalid value for parameter "%s": "%s"', setting, value);
  elsif role_name is not null then
    select format('role %I', rolname) into target from pg_roles where not rolsuper and case when role_name = 'admin'
      then rolname = '{{role}}' else rolname = role_name and pg_has_role('{{role}}', oid, 'member with admin option') end;
    if target is null then
      raise undefined_object using message = format('role "%s" does not exist', role_name);
    end if;
  end if;
  execute format('alter %s %s', target, case when value is null then 'reset ' || coalesce(setting, 'all')
    else format('set %s = %L', setting, value) end);
  perform dsqlsim.request('audit', '', '');
end $$;

create or replace function sys.set_audit_config(role_name text, setting text, value text) returns void language plpgsql strict
  as $$ begin call dsqlsim.set_audit(role_name, lower(setting), value); end $$;
create or replace function sys.reset_audit_config(role_name text, setting text) returns void language plpgsql strict
  as $$ begin call dsqlsim.set_audit(role_name, lower(setting), null); end $$;

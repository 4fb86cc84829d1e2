create table note (text text primary key);
insert into note values ('welcome');

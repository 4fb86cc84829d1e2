create table account (name text primary key, balance int not null check (balance >= 0));
insert into account values ('alice', 100), ('bob', 0);

create table account (id int primary key, balance int not null);
create table payment (id uuid primary key, invoice text not null);
insert into account values (1, 50), (2, 50);

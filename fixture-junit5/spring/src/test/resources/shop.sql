create table payment(id varchar, price varchar);
create table tariff(name varchar primary key);

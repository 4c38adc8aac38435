create table grades (essay varchar(100) primary key, points integer not null);

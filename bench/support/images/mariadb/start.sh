# Creates the database and its user at the first start, as the official image does, and starts MariaDB.
options='--user=mysql --datadir=/var/lib/mysql --skip-name-resolve'
if [ ! -d /var/lib/mysql/mysql ]; then
  mariadb-install-db $options --skip-test-db
  mariadbd $options --bootstrap <<SQL
FLUSH PRIVILEGES;
CREATE DATABASE $MARIADB_DATABASE CHARACTER SET utf8mb4;
GRANT ALL ON *.* TO root@'%' IDENTIFIED BY '$MARIADB_ROOT_PASSWORD';
GRANT ALL ON $MARIADB_DATABASE.* TO '$MARIADB_USER'@'%' IDENTIFIED BY '$MARIADB_PASSWORD';
SQL
fi
exec mariadbd $options

# Bootstraps the group on the first member, and joins the others.
set -e
bootstrap=ON
for host in quay1 quay2 quay3; do
  until mysql -h $host -uroot -e 'DO 1' 2>/dev/null; do sleep 1; done
  mysql -h $host -uroot -e "
    CHANGE REPLICATION SOURCE TO SOURCE_USER = 'root', SOURCE_PASSWORD = '$MYSQL_PWD'
      FOR CHANNEL 'group_replication_recovery';
    SET PERSIST group_replication_start_on_boot = ON;
    SET GLOBAL group_replication_bootstrap_group = $bootstrap;
    START GROUP_REPLICATION;
    SET GLOBAL group_replication_bootstrap_group = OFF;"
  bootstrap=OFF
done

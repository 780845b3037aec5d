# Unpacks WordPress into the volume at the first start, as the official image does, and starts Apache.
if [ ! -e /var/www/html/index.php ]; then
  tar --create --dereference --owner=www-data --group=www-data --directory /usr/share/wordpress . |
    tar --extract --directory /var/www/html
fi
rm -f /run/apache2.pid
exec apache2 -DFOREGROUND

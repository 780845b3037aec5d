<?php
// Reads the same variables as the official image.
foreach (['DB_HOST', 'DB_NAME', 'DB_USER', 'DB_PASSWORD'] as $name) define($name, getenv("WORDPRESS_$name"));
define('DB_CHARSET', 'utf8mb4');
foreach (['AUTH', 'SECURE_AUTH', 'LOGGED_IN', 'NONCE'] as $name) {
  define("{$name}_KEY", "example key for $name");
  define("{$name}_SALT", "example salt for $name");
}
$table_prefix = 'wp_';
eval(getenv('WORDPRESS_CONFIG_EXTRA') ?: '');
require_once ABSPATH . 'wp-settings.php';

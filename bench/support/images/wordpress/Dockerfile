# A stand-in for the official WordPress image. BASE has Debian's wordpress, Apache and PHP, all unconfigured.
ARG BASE
FROM $BASE
USER root
RUN echo 'www-data:x:33:33::/var/www:/bin/sh' >> /etc/passwd && echo 'www-data:x:33:' >> /etc/group \
  && touch /etc/ssl/certs/ca-certificates.crt && mkdir -p /etc/php/8.2/apache2 \
  && { printf 'extension=%s\n' ctype iconv mysqlnd mysqli xml dom simplexml; \
    printf '%s\n' zend_extension=opcache display_errors=Off log_errors=On; } > /etc/php/8.2/apache2/php.ini
COPY apache2.conf /etc/apache2/
COPY wp-config.php /usr/share/wordpress/
COPY start.sh /usr/local/bin/
VOLUME /var/www/html
EXPOSE 80
ENTRYPOINT ["/bin/sh", "-e", "/usr/local/bin/start.sh"]

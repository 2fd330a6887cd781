apiVersion: v1
kind: ConfigMap
metadata:
  name: mailer
data:
  mailer.sh: |
    if [ -z "$MAIL_FROM" ]; then
        echo "mailer: MAIL_FROM is not set, so there is no sender address. Giving up."
        exit 1
    fi
    echo "mailer: sending as $MAIL_FROM"
    exec httpd -f -p 8080 -h /var/www

services:
  desk:
    command: sh -c 'echo "<h1>Bookings</h1>" > /tmp/index.html; exec httpd -f -p 8000 -h /tmp'
    ports: ["{{port}}:8000"]

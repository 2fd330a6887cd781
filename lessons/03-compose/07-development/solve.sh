# What a machine types to pass the lesson.

## step: watch
setsid -f docker compose watch > /tmp/watch.log 2>&1
until grep -q 'Watch enabled' /tmp/watch.log; do sleep 2; done
echo 'cocoa 350' >> menu.txt
until curl -s localhost:8000 | grep cocoa; do touch menu.txt; sleep 3; done
#: answer image = no

## step: cache
echo redis >> requirements.txt
until docker exec cafe-web-1 sh -c 'ls -d /usr/local/lib/python3*/*-packages/redis'; do sleep 5; done
#: answer again = installs

## step: secret
echo tok-demo-4711 > payment_token.txt
echo payment_token.txt | tee -a .dockerignore >> .gitignore
#: save compose.yaml
pkill -f 'compose watch'; while pgrep -f 'compose watch'; do sleep 1; done
setsid -f docker compose watch > /tmp/watch.log 2>&1
until grep -q 'Watch enabled' /tmp/watch.log && curl -s localhost:8000; do sleep 2; done

## step: debug
grep -q breakpoint app.py || sed -i 's/^    return subtotal/    breakpoint()\n&/' app.py
until docker logs cafe-web-1 2>&1 | grep 'app.py(.*)total'; do curl -s -m 600 localhost:8000/order/coffee/4 & sleep 8; done
until docker logs cafe-web-1 2>&1 | grep -w 1080; do (echo 'p discount'; sleep 5) | timeout -s KILL 8 docker attach --sig-proxy=false cafe-web-1; done
#: answer discount = 1080
#: save app.py
until curl -s -m 5 localhost:8000/order/coffee/4 | grep 1080; do sleep 2; done

## step: git
pkill -f 'compose watch'
git init -q
git add .
git -c user.name=Student -c user.email=student@example.com commit -qm 'Fix the discount'
git tag v1
git push -q /srv/git/cafe.git v1
docker build -t cafe:v1 git://localhost/cafe.git#v1
#: answer released = cocoa

# What a machine types to pass the lesson.

## step: deploy
docker stack deploy -d --resolve-image never -c compose.yaml shop
#: answer name = Yes, as with Compose

## step: secret
docker secret ls | grep payment_key || head -c 18 /dev/urandom | base64 | docker secret create payment_key -
#: save compose.yaml
docker stack deploy -d --resolve-image never -c compose.yaml shop
until docker service inspect -f '{{.UpdateStatus.State}}' shop_payments | grep completed; do sleep 5; done

## step: update
sed -i 's/VERSION: .*/VERSION: "2"/' compose.yaml
docker stack deploy -d --resolve-image never -c compose.yaml shop
until docker service inspect -f '{{.UpdateStatus.State}}' shop_web | grep completed; do sleep 5; done
#: answer during = Both versions, mixed for a while

## step: bad
sed -i 's/VERSION: .*/VERSION: "3"/' compose.yaml
docker stack deploy -d --resolve-image never -c compose.yaml shop
until docker service inspect -f '{{.UpdateStatus.State}}' shop_web | grep paused; do sleep 5; done
#: answer broken = It pauses the update, and one old task keeps serving
#: answer variable = CURRENCY

## step: rollback
docker service rollback -d shop_web
sed -i 's/VERSION: .*/VERSION: "2"/' compose.yaml
until docker service inspect -f '{{.UpdateStatus.State}}' shop_web | grep completed; do sleep 5; done

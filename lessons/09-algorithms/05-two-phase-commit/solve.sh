# What a machine types to pass the lesson.

## step: separate
docker compose up -d --wait
#: answer total = less

## step: commit
sh transfer.sh t1 30
sh transfer.sh t2 500
#: answer refused = 130

## step: doubt
CRASH=voted sh transfer.sh t3 20 || true
#: answer restarted = blocked

## step: recover
#: save recover.sh
sh recover.sh

## step: saga
sh saga.sh s1 10 cy
#: answer audit = 190

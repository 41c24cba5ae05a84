build:
  right:
    name it afterwards: docker build -t shop lesson && docker tag shop team/shop:v1
  wrong:
    no tag: docker build -t team/shop lesson
    no account: docker build -t shop:v1 lesson

push:
  right:
    with the registry's name: docker push docker.io/team/shop:v1
  wrong:
    another tag: docker tag team/shop:v1 team/shop && docker push team/shop
    load it: minikube image load team/shop:v1

run:
  right:
    a patch: kubectl patch deployment shop -p '{"spec":{"replicas":2}}'
  wrong:
    one Pod: kubectl scale deployment shop --replicas=1

update:
  right:
    push with the build:
      - sed -i 's/Opening soon/Now open/' lesson/Dockerfile
      - docker build --push -t team/shop:v2 lesson
      - kubectl set image deployment/shop shop=team/shop:v2
  wrong:
    no push:
      - sed -i 's/Opening soon/Now open/' lesson/Dockerfile
      - docker build -t team/shop:v2 lesson
      - kubectl set image deployment/shop shop=team/shop:v2
    the old image under a new tag:
      - docker tag team/shop:v1 team/shop:v2 && docker push team/shop:v2
      - kubectl set image deployment/shop shop=team/shop:v2

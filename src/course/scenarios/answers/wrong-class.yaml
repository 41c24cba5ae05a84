fix:
  right:
    create it again:
      - kubectl delete ingress blog --wait=false
      - kubectl create ingress blog --class=public --rule='blog.example.com/*=blog:80'
    add the missing class: { edit: public-class, replace: { 'name: public': 'name: nginx' } }
  wrong:
    no class: kubectl patch ingress blog -p '{"spec":{"ingressClassName":null}}'
    restart the blog: kubectl rollout restart deployment blog
    a load balancer of its own: kubectl patch service blog -p '{"spec":{"type":"LoadBalancer"}}'
    take the place of the shop:
      - kubectl delete ingress shop --wait=false
      - kubectl create ingress shop --class=public --rule='blog.example.com/*=blog:80'

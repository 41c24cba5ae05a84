host:
  right:
    the class in an annotation: kubectl create ingress shop --annotation kubernetes.io/ingress.class=nginx --rule='shop.example.com/*=front:80'
  wrong:
    no class: kubectl create ingress shop --rule='shop.example.com/*=front:80'
    an Exact path: kubectl create ingress shop --class=nginx --rule='shop.example.com/=front:80'
    the other Service: kubectl create ingress shop --class=nginx --rule='shop.example.com/*=cart:80'

path:
  observed: front
  right:
    both paths in one Ingress:
      - kubectl delete ingress shop --wait=false
      - kubectl create ingress shop --class=nginx --rule='shop.example.com/*=front:80' --rule='shop.example.com/cart*=cart:80'
  wrong:
    an Exact path: kubectl create ingress cart --class=nginx --rule='shop.example.com/cart=cart:80'
    everything to the cart:
      - kubectl delete ingress shop --wait=false
      - kubectl create ingress shop --class=nginx --rule='shop.example.com/*=cart:80'

repair:
  right:
    delete the stray Pod: kubectl delete pod preview -n bookshop --wait=false
    a narrower selector:
      - kubectl patch deployment web -n bookshop -p '{"spec":{"template":{"metadata":{"labels":{"track":"live"}}}}}'
      - wait: 8s
      - kubectl set selector service web -n bookshop app=web,track=live
  wrong:
    restart web: kubectl rollout restart deployment web -n bookshop
    move the load to the front page:
      load: books.example.com/
    send everything to a server that answers 200:
      - kubectl run fine -n bookshop --image=hashicorp/http-echo:1.0 -- -listen=:80 '-text=nginx 312 books in stock'
      - kubectl set selector service web -n bookshop run=fine

apply:
  observed: 'true'
  right:
    create it by command: kubectl run ubuntu --image=ubuntu:20.04
  wrong:
    a misspelt image: kubectl run ubuntu --image=ubunut:20.04
    another image: kubectl run ubuntu --image=nginx:1.27

awake:
  right:
    create it by command: kubectl run ubuntu-awake --image=ubuntu:20.04 -- sleep infinity
  wrong:
    no command: kubectl run ubuntu-awake --image=ubuntu:20.04
    another image: kubectl run ubuntu-awake --image=nginx:1.27
    a sleep that ends: kubectl run ubuntu-awake --image=ubuntu:20.04 -- sleep 60

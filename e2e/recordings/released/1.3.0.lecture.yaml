id: lecture-myc7jw6x
title: My lecture, Dec 31
language: en
chapters:
  - title: Part 1
    start: { cluster: small, seed: 1 }
    recorded: { engine: 751289efccca, hues: { default/shop: 1 } }
    steps:
      - id: slide-1
        kind: tour
        view: application
        light: [ ReplicaSet/default/shop-7d5956cb5d ]
        text:
          en: '**Deployment `shop` runs 1 Pod** Deployment `shop` has 1 of 1 Pod ready.'
          ko: '**Deployment `shop`이 Pod 1개를 실행** Deployment `shop`의 Pod 1개 중 1개가 준비되었습니다.'
        command: kubectl apply -f shop.yaml
        do:
          - run: kubectl apply -f shop.yaml
            files:
              shop.yaml: shop
            at: 14.783672s +97.398ms
        at: 30.021169s
      - id: slide-2
        kind: figure
        text: '**our rack**'
        figure:
          file: image
          alt: A server
        prose: 서버 한 대가 노드 하나입니다.
      - id: slide-3
        kind: recap
        text: Key points
        points:
          - A server is a node.
          - A node runs Pods.
files:
  shop: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      labels:
        app: shop
      name: shop
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: shop
      strategy: {}
      template:
        metadata:
          labels:
            app: shop
        spec:
          containers:
          - image: nginx:1.27
            name: nginx
            resources: {}
    status: {}
  image: data:image/webp;base64,UklGRioCAABXRUJQVlA4WAoAAAAgAAAAHwAAEQAASUNDUMgBAAAAAAHIAAAAAAQwAABtbnRyUkdCIFhZWiAH4AABAAEAAAAAAABhY3NwAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAQAA9tYAAQAAAADTLQAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAlkZXNjAAAA8AAAACRyWFlaAAABFAAAABRnWFlaAAABKAAAABRiWFlaAAABPAAAABR3dHB0AAABUAAAABRyVFJDAAABZAAAAChnVFJDAAABZAAAAChiVFJDAAABZAAAAChjcHJ0AAABjAAAADxtbHVjAAAAAAAAAAEAAAAMZW5VUwAAAAgAAAAcAHMAUgBHAEJYWVogAAAAAAAAb6IAADj1AAADkFhZWiAAAAAAAABimQAAt4UAABjaWFlaIAAAAAAAACSgAAAPhAAAts9YWVogAAAAAAAA9tYAAQAAAADTLXBhcmEAAAAAAAQAAAACZmYAAPKnAAANWQAAE9AAAApbAAAAAAAAAABtbHVjAAAAAAAAAAEAAAAMZW5VUwAAACAAAAAcAEcAbwBvAGcAbABlACAASQBuAGMALgAgADIAMAAxADZWUDggPAAAAJADAJ0BKiAAEgA+UR6NRCOhoRgEADgFBLSAAC31my7yUSIYCIAA/v7sLb//pDndP/+/Ql//kWDDu8AAAA==

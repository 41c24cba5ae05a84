image: redis:7

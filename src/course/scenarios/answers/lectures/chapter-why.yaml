processes: '1'
again: '3'

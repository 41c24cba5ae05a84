running: 'false'
same-tag: 'false'
stuck: 'stuck'
lost-requests: 'false'

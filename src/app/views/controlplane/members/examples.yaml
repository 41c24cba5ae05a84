- picture: { view: members, members: [1, 2] }
  shows: '2'

export default {
  title: 'Docs',
  url: 'https://example.org',
  baseUrl: '/',
  presets: [['classic', { docs: false, blog: false }]],
  scripts: [{ src: '/kubarium/embed.js', defer: true }],
};

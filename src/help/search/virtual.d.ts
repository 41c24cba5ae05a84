declare module 'virtual:search-entries' {
  const entries: readonly import('./SearchEntry.ts').SearchEntry[];
  export default entries;
}

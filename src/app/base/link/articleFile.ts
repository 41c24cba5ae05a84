/** Returns the name of a built-in article's HTML page. It lies beside `index.html`, so relative URLs hold in both. */
export function articleFile(lecture: string, language: string): string {
  return language === 'en' ? `${lecture}.html` : `${lecture}.${language}.html`;
}

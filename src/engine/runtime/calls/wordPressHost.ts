/** The variable that names the database of WordPress. */
export const WORDPRESS_HOST = 'WORDPRESS_DB_HOST';

/**
 * Returns the host and port that WordPress reads in that variable. It takes all from `:/` on for
 * the path of a socket, so the host of a URL is its scheme. Models: wpdb::parse_db_host
 */
export function wordPressHost(text: string): string {
  return text.includes('://') ? text.slice(0, text.indexOf(':')) : text;
}

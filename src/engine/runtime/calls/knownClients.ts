import { splitUrl, urlMistake } from '../../go/url.ts';
import { parseImageName } from '../images/imageName.ts';

/** How a known application reads its variables. */
export interface KnownClient {
  /** The variables in which it takes the address of a backend. */
  readonly addresses: RegExp;
  /** How the variables of its login begin, if it creates neither that account nor its database. */
  readonly login?: string;
}

/** The variable that names the database of WordPress. */
export const WORDPRESS_HOST = 'WORDPRESS_DB_HOST';

/** The host of that database unless the variable is set. */
export const WORDPRESS_DEFAULT_HOST = 'mysql';

/** The variable with the URL of podinfo's Redis. */
export const CACHE_VARIABLE = 'PODINFO_CACHE_SERVER';

/** By the end of the repository. Those of WordPress and podinfo follow their source, and the others are model-written. */
const KNOWN_CLIENTS: Readonly<Record<string, KnownClient>> = {
  'library/wordpress': { addresses: /^WORDPRESS_(?:DB_HOST|CONFIG_EXTRA)$/ },
  'stefanprodan/podinfo': { addresses: /^(?:PODINFO|OTEL)_/ },
  'library/ghost': { addresses: /__/ },
  'library/joomla': { addresses: /^JOOMLA_/ },
  'library/matomo': { addresses: /^MATOMO_/ },
  'library/mongo-express': { addresses: /^ME_CONFIG_/ },
  'library/redmine': { addresses: /^REDMINE_|^(?:DATABASE|REDIS)_URL$/, login: 'REDMINE_DB_' },
  'library/sonarqube': { addresses: /^sonar/i, login: 'SONAR_JDBC_' },
  'library/yourls': { addresses: /^YOURLS_/ },
  'library/phpmyadmin': { addresses: /^PMA_/ },
  'phpmyadmin/phpmyadmin': { addresses: /^PMA_/ },
  // These have too many names, old names, or settings that can read any variable.
  keycloak: { addresses: /./, login: 'KC_DB_' },
  gitea: { addresses: /./, login: 'GITEA__database__' },
  n8n: { addresses: /./, login: 'DB_POSTGRESDB_' },
  'library/xwiki': { addresses: /./, login: 'DB_' },
};

/** Returns what is known of the variables of an image. */
export function knownClient(image: string): KnownClient | undefined {
  const { repository } = parseImageName(image);
  return Object.entries(KNOWN_CLIENTS).find(([end]) => repository.endsWith(`/${end}`))?.[1];
}

/** Returns whether podinfo finds a host and a port in the URL of its Redis. It has no default port. */
export function isCacheUrl(url: string): boolean {
  return !urlMistake(url) && /:\d+$/.test(splitUrl(url).host);
}

/** Returns whether an image is the official WordPress. */
export function isWordPressImage(image: string): boolean {
  return knownClient(image) === KNOWN_CLIENTS['library/wordpress'];
}

/**
 * Returns the host and port that WordPress reads in its variable. It takes all from `:/` on for
 * the path of a socket, so the host of a URL is its scheme. Models: wpdb::parse_db_host
 */
export function wordPressHost(text: string): string {
  return text.includes('://') ? text.slice(0, text.indexOf(':')) : text;
}

/** Returns whether an image of WordPress is from before 5.7, which got another entry point. */
export function isOldWordPress(image: string): boolean {
  return /^(?:[34](?!\d)|5\.[0-6](?!\d)|php(?:5|7\.[0-2]))/.test(parseImageName(image).tag);
}

/**
 * Returns whether a variable makes the entry point write wp-config.php. From 5.7 on, those that a
 * Service named `wordpress` adds do so too. Models: docker-library/wordpress docker-entrypoint.sh
 */
export function configuresWordPress(image: string, variable: string): boolean {
  return variable.startsWith(isOldWordPress(image) ? 'WORDPRESS_DB_' : 'WORDPRESS_');
}

/** Helm's list of repositories, below the home directory. */
export const HELM_REPOSITORIES_FILE = '.config/helm/repositories.yaml';

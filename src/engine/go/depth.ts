/**
 * Levels of maps and lists that a text may nest. Go's readers take 10,000; here every component
 * walks objects by recursion, in browsers whose workers have small stacks.
 */
export const DEPTH_MAX = 250;

/**
 * The parsers' error for a text that nests too deeply.
 * Models: encoding/json, go.yaml.in/yaml/v2
 */
export const TOO_DEEP = `exceeded max depth of ${DEPTH_MAX}`;

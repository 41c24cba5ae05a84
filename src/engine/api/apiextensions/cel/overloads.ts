import type { CelType } from './CelType.ts';
import { readType, readTypes } from './CelType.ts';

/** A way to call a function. */
export interface Overload {
  readonly args: readonly CelType[];
  readonly result: CelType;
  /** Called on its first argument: `text.size()`. */
  readonly member: boolean;
  /** Names of its type parameters. */
  readonly params: readonly string[];
}

/**
 * Every function that expressions may call in Kubernetes 1.36: the standard ones, cel-go's
 * extensions and the API server's own. A name after a dot is called on its first argument.
 * Models: apiserver pkg/cel/environment/base.go; read out of the real environment
 */
const DECLARED = String.raw`
!_ bool -> bool
-_ double -> double | int -> int
jsonpatch.escapeKey string -> string
@in A, list(A) -> bool | A, map(A, B) -> bool
@not_strictly_false bool -> bool
.@sortByAssociatedKeys list(T), list(int) -> list(T) | list(T), list(uint) -> list(T) | list(T), list(double) -> list(T) | list(T), list(bool) -> list(T) | list(T), list(duration) -> list(T) | list(T), list(timestamp) -> list(T) | list(T), list(string) -> list(T) | list(T), list(bytes) -> list(T)
_!=_ A, A -> bool
_%_ int, int -> int | uint, uint -> uint
_&&_ bool, bool -> bool
_*_ double, double -> double | int, int -> int | uint, uint -> uint
_+_ bytes, bytes -> bytes | double, double -> double | duration, duration -> duration | duration, timestamp -> timestamp | timestamp, duration -> timestamp | int, int -> int | list(A), list(A) -> list(A) | string, string -> string | uint, uint -> uint
_-_ double, double -> double | duration, duration -> duration | int, int -> int | timestamp, duration -> timestamp | timestamp, timestamp -> duration | uint, uint -> uint
_/_ double, double -> double | int, int -> int | uint, uint -> uint
_<=_ bool, bool -> bool | int, int -> bool | int, double -> bool | int, uint -> bool | uint, uint -> bool | uint, double -> bool | uint, int -> bool | double, double -> bool | double, int -> bool | double, uint -> bool | string, string -> bool | bytes, bytes -> bool | timestamp, timestamp -> bool | duration, duration -> bool
_<_ bool, bool -> bool | int, int -> bool | int, double -> bool | int, uint -> bool | uint, uint -> bool | uint, double -> bool | uint, int -> bool | double, double -> bool | double, int -> bool | double, uint -> bool | string, string -> bool | bytes, bytes -> bool | timestamp, timestamp -> bool | duration, duration -> bool
_==_ A, A -> bool
_>=_ bool, bool -> bool | int, int -> bool | int, double -> bool | int, uint -> bool | uint, uint -> bool | uint, double -> bool | uint, int -> bool | double, double -> bool | double, int -> bool | double, uint -> bool | string, string -> bool | bytes, bytes -> bool | timestamp, timestamp -> bool | duration, duration -> bool
_>_ bool, bool -> bool | int, int -> bool | int, double -> bool | int, uint -> bool | uint, uint -> bool | uint, double -> bool | uint, int -> bool | double, double -> bool | double, int -> bool | double, uint -> bool | string, string -> bool | bytes, bytes -> bool | timestamp, timestamp -> bool | duration, duration -> bool
_?._ dyn, string -> optional_type(V)
_?_:_ bool, A, A -> A
_[?_] list(V), int -> optional_type(V) | optional_type(list(V)), int -> optional_type(V) | map(K, V), K -> optional_type(V) | optional_type(map(K, V)), K -> optional_type(V)
_[_] list(A), int -> A | map(A, B), A -> B | optional_type(list(V)), int -> optional_type(V) | optional_type(map(K, V)), K -> optional_type(V)
_||_ bool, bool -> bool
.add kubernetes.Quantity, kubernetes.Quantity -> kubernetes.Quantity | kubernetes.Quantity, int -> kubernetes.Quantity
.allowed kubernetes.authorization.Decision -> bool
.asApproximateFloat kubernetes.Quantity -> double
.asInteger kubernetes.Quantity -> int
bool bool -> bool | string -> bool
bytes bytes -> bytes | string -> bytes
cel.@mapInsert map(K, V), K, V -> map(K, V) | map(K, V), map(K, V) -> map(K, V)
.charAt string, int -> string
.check kubernetes.authorization.PathCheck, string -> kubernetes.authorization.Decision | kubernetes.authorization.ResourceCheck, string -> kubernetes.authorization.Decision
cidr string -> net.CIDR
.compareTo kubernetes.Quantity, kubernetes.Quantity -> int | kubernetes.Semver, kubernetes.Semver -> int
.contains string, string -> bool
.containsCIDR net.CIDR, string -> bool | net.CIDR, net.CIDR -> bool
.containsIP net.CIDR, string -> bool | net.CIDR, net.IP -> bool
.distinct list(T) -> list(T)
double double -> double | int -> double | string -> double | uint -> double
duration duration -> duration | int -> duration | string -> duration
dyn A -> dyn
.endsWith string, string -> bool
.error kubernetes.authorization.Decision -> string
.errored kubernetes.authorization.Decision -> bool
.family net.IP -> int
.fieldSelector kubernetes.authorization.ResourceCheck, string -> kubernetes.authorization.ResourceCheck
.find string, string -> string
.findAll string, string -> list(string) | string, string, int -> list(string)
.first list(V) -> optional_type(V)
.flatten list(list(T)) -> list(T) | list(dyn), int -> list(dyn)
.format string, list(dyn) -> string
format.byte  -> kubernetes.NamedFormat
format.date  -> kubernetes.NamedFormat
format.datetime  -> kubernetes.NamedFormat
format.dns1035Label  -> kubernetes.NamedFormat
format.dns1035LabelPrefix  -> kubernetes.NamedFormat
format.dns1123Label  -> kubernetes.NamedFormat
format.dns1123LabelPrefix  -> kubernetes.NamedFormat
format.dns1123Subdomain  -> kubernetes.NamedFormat
format.dns1123SubdomainPrefix  -> kubernetes.NamedFormat
format.labelValue  -> kubernetes.NamedFormat
format.named string -> optional_type(kubernetes.NamedFormat)
format.qualifiedName  -> kubernetes.NamedFormat
format.uri  -> kubernetes.NamedFormat
format.uuid  -> kubernetes.NamedFormat
.getDate timestamp -> int | timestamp, string -> int
.getDayOfMonth timestamp -> int | timestamp, string -> int
.getDayOfWeek timestamp -> int | timestamp, string -> int
.getDayOfYear timestamp -> int | timestamp, string -> int
.getEscapedPath kubernetes.URL -> string
.getFullYear timestamp -> int | timestamp, string -> int
.getHost kubernetes.URL -> string
.getHostname kubernetes.URL -> string
.getHours timestamp -> int | timestamp, string -> int | duration -> int
.getMilliseconds timestamp -> int | timestamp, string -> int | duration -> int
.getMinutes timestamp -> int | timestamp, string -> int | duration -> int
.getMonth timestamp -> int | timestamp, string -> int
.getPort kubernetes.URL -> string
.getQuery kubernetes.URL -> map(string, list(string))
.getScheme kubernetes.URL -> string
.getSeconds timestamp -> int | timestamp, string -> int | duration -> int
.group kubernetes.authorization.Authorizer, string -> kubernetes.authorization.GroupCheck
.hasValue optional_type(V) -> bool
.indexOf list(A), A -> int | string, string -> int | string, string, int -> int
int int -> int | double -> int | duration -> int | string -> int | timestamp -> int | uint -> int
ip string -> net.IP
.ip net.CIDR -> net.IP
ip.isCanonical string -> bool
isCIDR string -> bool
.isGlobalUnicast net.IP -> bool
.isGreaterThan kubernetes.Quantity, kubernetes.Quantity -> bool | kubernetes.Semver, kubernetes.Semver -> bool
isIP string -> bool
.isInteger kubernetes.Quantity -> bool
.isLessThan kubernetes.Quantity, kubernetes.Quantity -> bool | kubernetes.Semver, kubernetes.Semver -> bool
.isLinkLocalMulticast net.IP -> bool
.isLinkLocalUnicast net.IP -> bool
.isLoopback net.IP -> bool
isQuantity string -> bool
isSemver string -> bool | string, bool -> bool
.isSorted list(int) -> bool | list(uint) -> bool | list(double) -> bool | list(bool) -> bool | list(duration) -> bool | list(timestamp) -> bool | list(string) -> bool | list(bytes) -> bool
isURL string -> bool
.isUnspecified net.IP -> bool
.join list(string) -> string | list(string), string -> string
.labelSelector kubernetes.authorization.ResourceCheck, string -> kubernetes.authorization.ResourceCheck
.last list(V) -> optional_type(V)
.lastIndexOf list(A), A -> int | string, string -> int | string, string, int -> int
lists.range int -> list(int)
.lowerAscii string -> string
.major kubernetes.Semver -> int
.masked net.CIDR -> net.CIDR
matches string, string -> bool
.matches string, string -> bool
.max list(int) -> int | list(uint) -> uint | list(double) -> double | list(bool) -> bool | list(duration) -> duration | list(timestamp) -> timestamp | list(string) -> string | list(bytes) -> bytes
.min list(int) -> int | list(uint) -> uint | list(double) -> double | list(bool) -> bool | list(duration) -> duration | list(timestamp) -> timestamp | list(string) -> string | list(bytes) -> bytes
.minor kubernetes.Semver -> int
.name kubernetes.authorization.ResourceCheck, string -> kubernetes.authorization.ResourceCheck
.namespace kubernetes.authorization.ResourceCheck, string -> kubernetes.authorization.ResourceCheck
optional.none  -> optional_type(V)
optional.of V -> optional_type(V)
optional.ofNonZeroValue V -> optional_type(V)
optional.unwrap list(optional_type(V)) -> list(V)
.or optional_type(V), optional_type(V) -> optional_type(V)
.orValue optional_type(V), V -> V
.patch kubernetes.Semver -> int
.path kubernetes.authorization.Authorizer, string -> kubernetes.authorization.PathCheck
.prefixLength net.CIDR -> int
quantity string -> kubernetes.Quantity
.reason kubernetes.authorization.Decision -> string
.replace string, string, string -> string | string, string, string, int -> string
.resource kubernetes.authorization.GroupCheck, string -> kubernetes.authorization.ResourceCheck
.reverse list(T) -> list(T)
semver string -> kubernetes.Semver | string, bool -> kubernetes.Semver
.serviceAccount kubernetes.authorization.Authorizer, string, string -> kubernetes.authorization.Authorizer
sets.contains list(T), list(T) -> bool
sets.equivalent list(T), list(T) -> bool
sets.intersects list(T), list(T) -> bool
sign kubernetes.Quantity -> int
size bytes -> int | list(A) -> int | map(A, B) -> int | string -> int
.size bytes -> int | list(A) -> int | map(A, B) -> int | string -> int
.slice list(T), int, int -> list(T)
.sort list(int) -> list(int) | list(uint) -> list(uint) | list(double) -> list(double) | list(bool) -> list(bool) | list(duration) -> list(duration) | list(timestamp) -> list(timestamp) | list(string) -> list(string) | list(bytes) -> list(bytes)
.split string, string -> list(string) | string, string, int -> list(string)
.startsWith string, string -> bool
string string -> string | bool -> string | bytes -> string | double -> string | duration -> string | int -> string | timestamp -> string | uint -> string | net.IP -> string | net.CIDR -> string
strings.quote string -> string
.sub kubernetes.Quantity, kubernetes.Quantity -> kubernetes.Quantity | kubernetes.Quantity, int -> kubernetes.Quantity
.subresource kubernetes.authorization.ResourceCheck, string -> kubernetes.authorization.ResourceCheck
.substring string, int -> string | string, int, int -> string
.sum list(int) -> int | list(uint) -> uint | list(double) -> double | list(duration) -> duration
timestamp timestamp -> timestamp | int -> timestamp | string -> timestamp
.trim string -> string
type A -> type(A)
uint uint -> uint | double -> uint | int -> uint | string -> uint
.unwrapOpt list(optional_type(V)) -> list(V)
.upperAscii string -> string
url string -> kubernetes.URL
.validate kubernetes.NamedFormat, string -> optional_type(list(string))
.value optional_type(V) -> V
`;

function paramsIn(types: readonly CelType[], out: Set<string>): void {
  for (const t of types) {
    if (t.kind === 'param') out.add(t.name);
    paramsIn(t.of, out);
  }
}

function readOverload(text: string, member: boolean): Overload {
  const [args = '', result = ''] = text.split('->').map((s) => s.trim());
  const overload = { args: readTypes(args), result: readType(result), member };
  const params = new Set<string>();
  paramsIn([...overload.args, overload.result], params);
  return { ...overload, params: [...params] };
}

function readDeclarations(): ReadonlyMap<string, readonly Overload[]> {
  const out = new Map<string, Overload[]>();
  for (const line of DECLARED.trim().split('\n')) {
    const space = line.indexOf(' ');
    const member = line.startsWith('.');
    const name = line.slice(member ? 1 : 0, space);
    const overloads = line.slice(space + 1).split(' | ');
    const all = out.get(name) ?? [];
    out.set(name, [...all, ...overloads.map((o) => readOverload(o, member))]);
  }
  return out;
}

let declared: ReadonlyMap<string, readonly Overload[]> | undefined;

/** Returns the ways to call a function; undefined when there is none of that name. */
export function overloadsOf(name: string): readonly Overload[] | undefined {
  declared ??= readDeclarations();
  return declared.get(name);
}

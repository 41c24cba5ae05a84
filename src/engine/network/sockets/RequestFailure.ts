import type { LoginPart } from '../../sim/FailureReason.ts';
import type { DeniedAccess } from '../../api/Request.ts';

/** Where a packet was going. */
interface Destination {
  readonly ip: string;
  readonly port: number;
}

/** A field of an object such as `Ingress/shop/web`. */
interface Field {
  readonly object: string;
  readonly field: readonly (string | number)[];
}

/** A directive that a web server has read, at `FILE:LINE`. */
export interface ServerDirective {
  readonly name: string;
  readonly at: string;
}

/** A body above a limit, in bytes. */
interface Excess {
  readonly bytes: number;
  readonly limit: number;
}

/** Why a web server does not serve a request. */
export type WebRefusal = { readonly directive?: ServerDirective | undefined } & (
  | { readonly is: 'noFile' | 'noIndex' | 'unreadableFile'; readonly file: string }
  | {
      readonly is:
        | 'clientDenied'
        | 'configuredStatus'
        | 'redirectCycle'
        | 'staticMethod'
        | 'noResolver';
    }
  | ({ readonly is: 'serverBodyLimit' } & Excess)
);

/** A refusal with its server and its request. `pod` is `namespace/name`. */
export type WebFailure = WebRefusal & {
  readonly pod: string;
  readonly container: string;
  readonly status: number;
} & AskedPage;

/** The Host header, the port and the path of a request. */
export interface AskedPage {
  readonly host: string;
  readonly port: number;
  readonly path: string;
}

/** Why an Ingress controller or a Gateway answers by itself. */
type ProxyFailure = Field &
  (
    | ({ readonly is: 'noListener' | 'noMatch' | 'misdirected' } & AskedPage)
    | ({ readonly is: 'ingressBodyLimit' } & Excess)
    | { readonly is: 'noBackend'; readonly service: string }
    | { readonly is: 'badReference'; readonly message: string }
    | { readonly is: 'noWeight' | 'routeTimeout' | 'overloaded' }
  );

/** Why a packet was not delivered, or not accepted. */
type PacketFailure =
  | ({ readonly is: 'noEndpoints' | 'noRoute' | 'noPod' | 'portClosed' } & Destination)
  | ({
      readonly is: 'policy';
      readonly policies: readonly string[];
      readonly direction: 'ingress' | 'egress';
    } & Destination)
  | {
      readonly is:
        | 'notForwarded'
        | 'tunnelBlocked'
        | 'tableFull'
        | 'expired'
        | 'ruleDrops'
        | 'noRules'
        | 'lost';
      readonly node: string;
    };

/**
 * Why a request has failed, recorded where that was decided. It is not part of any message, so
 * programs never print it. A server that fails because its own call has failed passes that reason on.
 */
export type RequestFailure =
  | PacketFailure
  | ProxyFailure
  | WebFailure
  | ({ readonly is: 'noRule' } & AskedPage)
  | { readonly is: 'unknownName' | 'dnsError' | 'dnsSilent' }
  | { readonly is: 'cutOff' | 'noAnswer' | 'notHttp' | 'needsTls' | 'lacksTls' | 'certificate' }
  /** IPVS has no entry for the connection any more. It keeps an idle one for `seconds`. */
  | { readonly is: 'forgotten'; readonly node: string; readonly seconds: number }
  | { readonly is: 'loginRejected'; readonly part: LoginPart }
  | ({ readonly is: 'forbidden' } & DeniedAccess)
  /** The program itself has chosen the status. */
  | { readonly is: 'programStatus'; readonly status: number };

/** What keeps the nearest binding or role from allowing a request. `binding` and `role` are keys. */
export type NearGrant =
  | { readonly is: 'none' }
  | { readonly is: 'roleMissing'; readonly binding: string; readonly role: string }
  | { readonly is: 'roleUnbound'; readonly role: string }
  | {
      readonly is: 'ruleLacks';
      readonly role: string;
      readonly list: 'verbs' | 'apiGroups' | 'resources' | 'resourceNames';
    }
  /** `subject` is `ServiceAccount/default/ci` or `User/ci`. */
  | { readonly is: 'otherSubject'; readonly binding: string; readonly subject: string }
  /** The binding applies only in its own Namespace. */
  | { readonly is: 'otherScope'; readonly binding: string };

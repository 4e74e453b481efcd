import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface Reply {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
}

const refuse = (status: number, message: string): Reply => ({ status, body: { message } });

/** The settings of the fake organization and its token, and the requests that GitHub refuses because of them. */
export class Rules {
  plan = { name: 'team', seats: 0 };
  basePermission = 'none';
  members: string[] = [];
  membership = { state: 'active', role: 'admin' };
  /** Undefined for a fine-grained token. */
  scopes: string | undefined;
  /** The permissions that a fine-grained token lacks. */
  lacks: ('administration' | 'issues' | 'workflows' | 'members' | 'settings')[] = [];
  /** Logins that a policy (403) or an enterprise with managed accounts (422) keeps out. */
  uninvitable: Record<string, 403 | 422> = {};
  /** After this many writes, the next `limitedWrites` hit the limit on creating content. */
  writesLeft = Number.POSITIVE_INFINITY;
  limitedWrites = 0;

  /** Undefined if no rule applies to the request. */
  answer(method: string, path: string): Reply | undefined {
    const [, , , , what = '', id = ''] = path.split('/');
    const isWrite = method !== 'GET';
    if (isWrite && this.writesLeft-- <= 0 && this.limitedWrites-- > 0)
      return refuse(403, 'You have exceeded a secondary rate limit');
    const forbidden = refuse(403, 'Resource not accessible by personal access token');
    const permission = ['issues', 'labels'].includes(what)
      ? 'issues'
      : (isWrite || what === 'invitations') && 'administration';
    if (permission && this.lacks.includes(permission))
      return { ...forbidden, headers: { 'x-accepted-github-permissions': `${permission}=write` } };
    if (what === 'rulesets' && this.plan.name === 'free') return refuse(403, 'Upgrade to GitHub Team');
    const status = this.uninvitable[id];
    if (method === 'PUT' && status) return refuse(status, status === 403 ? 'Forbidden' : 'Validation Failed');
    const seesMembers = !this.lacks.includes('members');
    if (path === '/user/memberships/orgs/course') return seesMembers ? { body: this.membership } : forbidden;
    if (path === '/orgs/course/members')
      return { body: seesMembers ? this.members.map((login) => ({ login })) : [] };
    if (path !== '/orgs/course') return undefined;
    const settings = {
      plan: this.plan,
      default_repository_permission: this.basePermission,
      members_can_create_private_repositories: false,
    };
    return {
      headers: this.scopes === undefined ? {} : { 'x-oauth-scopes': this.scopes },
      body: { login: 'course', ...(this.lacks.includes('settings') ? {} : settings) },
    };
  }

  /** Makes a bare repository reject workflow files if the token may not write them. */
  guardPushes(folder: string): void {
    const hooks = join(folder, 'hooks');
    rmSync(hooks, { recursive: true, force: true });
    if (this.scopes?.includes('workflow') ?? !this.lacks.includes('workflows')) return;
    mkdirSync(hooks);
    writeFileSync(join(hooks, 'update'), '#!/bin/sh\ntest -z "$(git ls-tree "$3" .github/workflows)"\n', {
      mode: 0o755,
    });
  }
}

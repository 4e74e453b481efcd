import { afterAll } from 'vitest';
import { stopPageServers } from './stop-servers.ts';

afterAll(stopPageServers);

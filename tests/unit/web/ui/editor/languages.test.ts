import { describe, expect, test } from "vitest";
import { isComposeFile, languageOf } from "../../../../../src/web/ui/editor/languages";

describe("the language of a file", () => {
    test.each([
        ["Dockerfile", "dockerfile"],
        ["web/Dockerfile.dev", "dockerfile"],
        ["proxy/default.conf", "nginx"],
        ["nginx.conf", "nginx"],
        ["nginx/conf.d/shop.conf", "nginx"],
        ["redis.conf", "ini"],
        [".env.example", "ini"],
        ["package.json", "json"],
        ["notes", "plaintext"],
    ])("%s is %s", (path, id) => expect(languageOf(path).id).toBe(id));

    test.each([
        ["#!/bin/sh\n", "shell"],
        ["#!/usr/bin/env python3\n", "python"],
        ["#! /usr/bin/node", "javascript"],
        ["#!/usr/bin/perl", "plaintext"],
        ["#!", "plaintext"],
    ])("a script without an ending that begins with %j is %s", (text, id) =>
        expect(languageOf("www/index.cgi", text).id).toBe(id),
    );
});

test.each([
    ["compose.yaml", true],
    ["shop/docker-compose.yml", true],
    ["compose.override.yaml", true],
    ["docker-compose.prod.yml", true],
    ["decompose.yaml", false],
    ["compose/values.yaml", false],
    ["compose.json", false],
])("%s is a compose file: %s", (path, is) => expect(isComposeFile(path)).toBe(is));

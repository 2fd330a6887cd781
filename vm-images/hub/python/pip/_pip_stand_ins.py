"""Substitutes for what python.lab lacks. Loaded only when an installation has failed and stand-ins are on."""

import sys
from collections.abc import Callable
from copy import copy
from typing import Any

from pip._internal.index.package_finder import CandidateEvaluator
from pip._internal.operations.prepare import RequirementPreparer
from pip._internal.req.req_install import InstallRequirement
from pip._internal.resolution.resolvelib.resolver import Resolver
from pip._internal.utils.hashes import Hashes
from pip._vendor.packaging.specifiers import Specifier, SpecifierSet
from pip._vendor.packaging.utils import canonicalize_name
from pip._vendor.packaging.version import InvalidVersion, Version

# Where python.lab serves the catalogue, as opposed to the mirror and frozen projects.
CATALOGUE = ("/files/", "/pip/")


def version_in(specifier: Specifier) -> Version:
    try:
        return Version(specifier.version.removesuffix(".*"))
    except InvalidVersion:
        return Version("0")


def nearest_first(versions: list[Version], wanted: SpecifierSet) -> list[Version]:
    """Those that fit, those of the same minor series, those above, then those below."""
    asked = max(map(version_in, wanted))
    above = sorted(one for one in versions if one >= asked)
    below = sorted((one for one in versions if one < asked), reverse=True)
    return sorted(above + below, key=lambda one: (one not in wanted, one.release[:2] != asked.release[:2]))


def patch(owner: type, name: str, wrapper: Callable[..., Any]) -> None:
    usual = getattr(owner, name)
    setattr(owner, name, lambda this, *args, **more: wrapper(this, usual, *args, **more))


def say(words: str) -> None:
    print(words, file=sys.stderr, flush=True)


class StandIns:
    """Patches pip for the rest of the process. `report` takes a package's name, the requirement and the substitute."""

    def __init__(self, versions: dict[str, list[str]], host: str, report: Callable[[str, str, str], object]) -> None:
        self.versions, self.host, self.report = versions, host, report
        # False: a missing version becomes the nearest one. True: those conflicted, so the user's versions are only preferences.
        self.loose = False
        self.changed: dict[tuple[str, SpecifierSet], None] = {}
        self.preferred: dict[str, list[Version]] = {}
        self.other_hashes: set[str] = set()
        patch(InstallRequirement, "__init__", self.require)
        patch(CandidateEvaluator, "get_applicable_candidates", self.order)
        patch(RequirementPreparer, "_get_linked_req_hashes", self.hashes)
        patch(Resolver, "resolve", self.resolve)

    def loosen(self) -> bool:
        """Whether another attempt can help. A conflict without any substitute is the project's own."""
        if self.loose or not self.changed:
            return False
        self.loose = True
        self.changed.clear()
        self.other_hashes.clear()
        return True

    def require(self, this: InstallRequirement, usual: Callable[..., None], *args: Any, **more: Any) -> None:
        usual(this, *args, **more)
        if this.req is None or this.link or not this.req.specifier:
            return
        is_own = not isinstance(this.comes_from, InstallRequirement)
        if is_own and not this.match_markers():
            return
        name, wanted = canonicalize_name(this.req.name), this.req.specifier
        there = nearest_first([Version(one) for one in self.versions.get(name, ())], wanted)
        if not there or (wanted.contains(there[0], prereleases=True) and not (self.loose and is_own)):
            return
        self.changed[this.req.name, wanted] = None
        if self.loose:
            self.preferred.setdefault(name, there)
        # pip caches parsed requirements, and a later attempt must see the original.
        this.req = copy(this.req)
        this.req.specifier = SpecifierSet("" if self.loose else f"=={there[0]}")

    def order(self, this: CandidateEvaluator, usual: Callable[..., list[Any]], candidates: list[Any]) -> list[Any]:
        """pip tries the last candidate first."""
        found = usual(this, candidates)
        preferred = self.preferred.get(canonicalize_name(this._project_name), [])
        ranks = {version: rank for rank, version in enumerate(reversed(preferred))}
        return sorted(found, key=lambda one: ranks.get(one.version, -1))

    def hashes(self, this: RequirementPreparer, usual: Callable[..., Hashes], requirement: InstallRequirement) -> Hashes:
        """The catalogue's wheels have bytecode added, so no hash from elsewhere fits them. Other files must match theirs."""
        link = requirement.link
        if not (this.require_hashes and link.netloc.partition(":")[0] == self.host and link.path.startswith(CATALOGUE)):
            return usual(this, requirement)
        if not link.is_hash_allowed(requirement.hashes(trust_internet=False)):
            self.other_hashes.add(requirement.name)
        return link.as_hashes()

    def resolve(self, this: Resolver, usual: Callable[..., Any], *args: Any, **more: Any) -> Any:
        result = usual(this, *args, **more)
        for name, wanted in self.changed:
            chosen = this._result.mapping.get(canonicalize_name(name))
            if chosen and not wanted.contains(chosen.version, prereleases=True):
                why = "conflicts with a substitute" if any(wanted.filter(self.versions[chosen.name])) else "is not in this sandbox"
                say(f"{name}{wanted} {why}; {name} {chosen.version} answers in its place.")
                self.report(name, str(wanted), str(chosen.version))
        if self.other_hashes:
            say(f"These are the sandbox's own builds, checked against its hashes instead of yours: {', '.join(sorted(self.other_hashes))}.")
        return result

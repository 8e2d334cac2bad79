# SPDX-License-Identifier: Apache-2.0
# Built by deploy/rpm/build. A file of the .deb that is not listed below fails the build.
Name: kmirrord
Version: %{deb_version}
Release: 1
Summary: %{deb_summary}
License: Apache-2.0
BuildArch: noarch
AutoReqProv: no
Requires: systemd >= 246
Requires(pre): systemd
Suggests: kmirrord-bridge
Suggests: jre-25-headless
# rpmbuild 4.19 and later require the owners of the files.
Provides: user(kmirrord) group(kmirrord)

%description
%include %{_topdir}/description

%install
cp -a %{_topdir}/data/. %{buildroot}

%pre
if [ "$1" -gt 1 ]; then
    set -- upgrade
%include %{_topdir}/preinst
fi
systemd-sysusers --replace=/usr/lib/sysusers.d/kmirrord.conf - <<'USERS'
%include %{_topdir}/data/usr/lib/sysusers.d/kmirrord.conf
USERS

%post
systemd-tmpfiles --create kmirrord.conf ||
    echo "kmirrord: /etc/kmirrord/secrets is created at the next boot" >&2

%posttrans
# Until the end of an upgrade, the jars of both releases are on the class path.
if [ -d /run/systemd/system ]; then
    systemctl daemon-reload
    systemctl try-restart 'kmirrord@*.service' ||
        echo "kmirrord: a daemon did not start with this release: journalctl -u 'kmirrord@*' says why" >&2
    systemctl try-restart 'kmirrord-api@*.service' ||
        echo "kmirrord: an API server did not start with this release: journalctl -u 'kmirrord-api@*' says why" >&2
fi
/usr/share/kmirrord/bin/mirrorctl --create-class-archive ||
    echo "kmirrord: mirrorctl starts more slowly without its class archive" >&2

%transfiletriggerin -- /usr/lib/jvm
# An update of Java invalidates the class archive. rpm writes the names of the changed files to stdin.
cat >/dev/null
/usr/share/kmirrord/bin/mirrorctl --create-class-archive ||
    echo "kmirrord: mirrorctl starts more slowly without its class archive" >&2

%preun
# /var/lib/kmirrord stays, because it can contain salvaged records.
set -e
if [ "$1" -eq 0 ]; then
    if [ -d /run/systemd/system ]; then
        systemctl stop 'kmirrord@*.service'
        systemctl stop 'kmirrord-api@*.service'
    fi
    rm -f /usr/share/kmirrord/archive/*.jsa /etc/systemd/system/*.wants/kmirrord@*.service /etc/systemd/system/*.wants/kmirrord-api@*.service
fi

%postun
if [ "$1" -eq 0 ] && [ -d /run/systemd/system ]; then
    systemctl daemon-reload
fi

%files
%defattr(-,root,root,0755)
%dir /etc/kmirrord
%config(noreplace) /etc/kmirrord/jvm.options
# Unlike dpkg, rpm resets the mode and group of a directory at every upgrade.
%dir %attr(0750,root,kmirrord) /etc/kmirrord/sources
%config(noreplace) %attr(0640,root,kmirrord) /etc/kmirrord/example.properties
%config(noreplace) %attr(0640,root,kmirrord) /etc/kmirrord/sources/example.properties.sample
/usr/bin/*
/usr/lib/systemd/system/*
/usr/lib/sysusers.d/*
/usr/lib/tmpfiles.d/*
/usr/share/bash-completion/completions/*
/usr/share/doc/kmirrord
/usr/share/kmirrord
/usr/share/man/man1/*
%license /usr/share/licenses/kmirrord

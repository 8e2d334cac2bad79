# SPDX-License-Identifier: Apache-2.0
# Declares to rpm what dpkg has installed on the test host, so that rpm can check the dependencies.
Name: base-system
Version: 1
Release: 1
Summary: Stand-in for the packages of an RPM distribution
License: Apache-2.0
BuildArch: noarch
Provides: /bin/sh coreutils findutils grep
Provides: systemd = 252

%description
Installing it again counts as an update of Java.

%install
install -D -m 0644 /dev/null %{buildroot}/usr/lib/jvm/base-system

%files
/usr/lib/jvm/base-system

# In the folder of an unpacked release:
#   docker build -t dsqlsim .
#   docker run --rm -v "$PWD:/data" --user "$(id -u)" dsqlsim run region-loss --html report.html
#   docker run --rm -p 127.0.0.1:5432-5433:5432-5433 dsqlsim serve --listen 0.0.0.0
FROM eclipse-temurin:25-jre
COPY dsqlsim dsqlsim.jar THIRD-PARTY.txt /opt/dsqlsim/
COPY licenses /opt/dsqlsim/licenses
COPY serve /opt/dsqlsim/serve
COPY drill /opt/dsqlsim/drill
# Create the class cache, which shortens start-up.
RUN ln -s /opt/dsqlsim/dsqlsim /usr/local/bin/dsqlsim && DSQLSIM_PREPARE=1 dsqlsim --version
WORKDIR /data
ENTRYPOINT ["dsqlsim"]
CMD ["help"]
